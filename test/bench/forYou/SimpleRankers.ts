/** Four rankers from the textbook. They are not tuned, and read all earlier events without any bound. */
import type { Event } from "./Events.ts"

export const names = ["fading popularity", "newest first", "similar people with fading", "item to item"] as const

const halfLifeSeconds = 7_200
const neighbours = 100

const faded = (seconds: number): number => Math.exp(-Math.LN2 * seconds / halfLifeSeconds)

const best = (among: ReadonlyArray<number>, scoreOf: (one: number) => number, count: number): Array<number> => {
  const top: Array<number> = []
  const scores: Array<number> = []
  for (const one of among) {
    const score = scoreOf(one)
    if (top.length === count && score <= scores[count - 1]!) continue
    let at = Math.min(top.length, count - 1)
    for (; at > 0 && scores[at - 1]! < score; at--) {
      top[at] = top[at - 1]!
      scores[at] = scores[at - 1]!
    }
    top[at] = one
    scores[at] = score
  }
  return top
}

export const make = (events: ReadonlyArray<Event>) => {
  const sizeOf = (key: "person" | "item"): number => events.reduce((most, one) => Math.max(most, one[key]), 0) + 1
  const items = Array.from({ length: sizeOf("item") }, () => ({
    people: [] as Array<number>,
    first: 0,
    last: 0,
    heat: 0
  }))
  const people = Array.from({ length: sizeOf("person") }, () => ({
    items: [] as Array<number>,
    times: [] as Array<number>
  }))

  const add = ({ item, person, seconds }: Event): void => {
    const known = items[item]!
    if (known.people.push(person) === 1) known.first = seconds
    known.heat = known.heat * faded(seconds - known.last) + 1
    known.last = seconds
    people[person]!.items.push(item)
    people[person]!.times.push(seconds)
  }

  /** Returns the first page of each ranker, in the order of `names`. Popularity decides between equal scores. */
  const rank = (reader: number, among: ReadonlyArray<number>, now: number, count: number) => {
    const [shared, cosines] = [new Float64Array(people.length), new Float64Array(people.length)]
    const others: Array<number> = []
    for (const item of people[reader]!.items) {
      const cosine = 1 / Math.sqrt(items[item]!.people.length)
      for (const person of items[item]!.people) {
        if (person !== reader && shared[person]!++ === 0) others.push(person)
        cosines[person]! += cosine
      }
    }
    const [similar, related, heat] = [0, 1, 2].map(() => new Float64Array(items.length))
    for (const person of others) for (const item of people[person]!.items) related![item]! += cosines[person]!
    const similarity = (person: number): number => shared[person]! / Math.sqrt(people[person]!.items.length)
    for (const person of best(others, similarity, neighbours)) {
      const { items: own, times } = people[person]!
      const weight = similarity(person)
      own.forEach((item, i) => similar![item]! += weight * faded(now - times[i]!))
    }
    for (const item of among) heat![item] = items[item]!.heat * faded(now - items[item]!.last)
    const tie = (item: number): number => 1e-30 * heat![item]!
    return [
      best(among, (item) => heat![item]!, count),
      best(among, (item) => items[item]!.first, count),
      best(among, (item) => similar![item]! + tie(item), count),
      best(among, (item) => related![item]! / Math.sqrt(items[item]!.people.length) + tie(item), count)
    ]
  }
  return { add, rank }
}
