/**
 * A realistic distribution of follower counts: those of the Higgs Twitter data set (SNAP; 328,132 edges, 41,426
 * accounts with a follower) at some ranks, most followed first. Between these ranks, the curve is a straight line on
 * logarithmic axes.
 */
const higgsRanks: ReadonlyArray<readonly [rank: number, followers: number]> = [
  [1, 14060],
  [2, 6190],
  [3, 5613],
  [4, 4335],
  [6, 2039],
  [8, 1959],
  [12, 1668],
  [16, 1623],
  [24, 960],
  [32, 853],
  [48, 707],
  [64, 554],
  [96, 422],
  [128, 328],
  [192, 231],
  [256, 177],
  [384, 121],
  [512, 89],
  [768, 55],
  [1024, 41],
  [1536, 24],
  [2048, 17],
  [3072, 11],
  [4096, 8],
  [8192, 4],
  [16384, 2],
  [41426, 1]
]

/** The follower count at a rank. Rank 1 has the most followers. Ranks beyond the data set have 1. */
export const higgsFollowers = (rank: number): number => {
  const after = higgsRanks.findIndex(([known]) => known >= rank)
  if (after <= 0) return after === 0 ? higgsRanks[0]![1] : 1
  const [fromRank, from] = higgsRanks[after - 1]!
  const [toRank, to] = higgsRanks[after]!
  const share = Math.log(rank / fromRank) / Math.log(toRank / fromRank)
  return from * (to / from) ** share
}

/** Most followers of an author in a push workload. With more, fan-out would switch to pull. */
const pushFollowersMax = 9_999

/**
 * Follower counts of the top accounts of the data set, most followed first. Takes as many accounts as have `mean`
 * followers on average. The one account above the push threshold is lowered to just below it. For a mean of 403, these
 * are about 400 accounts.
 */
export const higgsFollowerCounts = (mean: number): Array<number> => {
  const counts: Array<number> = []
  let sum = 0
  for (let rank = 1; rank <= 41_426; rank++) {
    const count = Math.min(pushFollowersMax, Math.round(higgsFollowers(rank)))
    if (counts.length > 0 && (sum + count) / (counts.length + 1) < mean) break
    counts.push(count)
    sum += count
  }
  return counts
}
