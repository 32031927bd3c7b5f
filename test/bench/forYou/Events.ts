/** A log of who engaged with which item, and when. */
import { gunzipSync } from "node:zlib"

export interface Event {
  readonly seconds: number
  /** People and items are numbered from 1. */
  readonly person: number
  readonly item: number
}

/** Reads lines of `seconds person item`, plain or in gzip. Throws `RangeError` for a line of another form. */
export const parse = (file: Buffer): ReadonlyArray<Event> => {
  const text = (file[0] === 0x1f && file[1] === 0x8b ? gunzipSync(file) : file).toString()
  const numbering = () => {
    const numbers = new Map<string, number>()
    return (name: string): number => numbers.get(name) ?? numbers.set(name, numbers.size + 1).size
  }
  const [personOf, itemOf] = [numbering(), numbering()]
  return text.split("\n").flatMap((raw, index) => {
    const line = raw.trim()
    if (line === "" || line.startsWith("#")) return []
    const [time, person, item] = line.split(/[\s,]+/)
    if (item === undefined || !(Number(time) >= 0)) {
      throw new RangeError(`line ${index + 1} of the events is not "seconds person item"`)
    }
    return [{ seconds: Number(time), person: personOf(person!), item: itemOf(item) }]
  }).sort((a, b) => a.seconds - b.seconds)
}
