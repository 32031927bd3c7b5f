/** When open sign-ups are a surge, and which networks must then wait for approval. */

/** A surge has at least this many sign-ups in an hour. A school class stays well below. */
export const signUpsMin = 50

/** On a busy server, the hour must also exceed this share of the previous day: six times an average hour. */
export const shareOfDayMin = 1 / 4

export const holdHours = 6
export const holdHoursMax = 168

/** The overview reports a surge for this long after its hold, so that one at the weekend is still seen. */
export const reportedHours = 72

const networksMax = 10
const networkShareMin = 0.1
const coverageMin = 0.8

export interface NetworkCount {
  readonly network: string
  readonly count: number
}

export const totalOf = (counts: ReadonlyArray<NetworkCount>): number =>
  counts.reduce((sum, { count }) => sum + count, 0)

/** Adds the surge's main networks to those that are held. An empty result means all networks. */
export const networksToHold = (
  held: ReadonlyArray<string>,
  counts: ReadonlyArray<NetworkCount>
): ReadonlyArray<string> => {
  const total = totalOf(counts)
  const main = counts.filter(({ count }) => count >= total * networkShareMin)
  const networks = [...held, ...main.map(({ network }) => network)]
  return totalOf(main) >= total * coverageMin && networks.length <= networksMax ? networks : []
}
