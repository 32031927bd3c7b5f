/** Formats figures for people. */

/** Such as `12,345`. */
export const count = (value: number | bigint): string => value.toLocaleString("en-US")

const UNITS = ["B", "kB", "MB", "GB", "TB"]

/** Such as `12.3 MB`. */
export const bytes = (value: number): string => {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log10(Math.max(1, value)) / 3))
  return `${(value / 1000 ** unit).toFixed(unit === 0 ? 0 : 1)} ${UNITS[unit]}`
}

/** Such as `1 post` or `1,200 posts`. */
export const counted = (value: number, noun: string): string => `${count(value)} ${noun}${value === 1 ? "" : "s"}`

const SPANS = [["day", 86_400_000], ["hour", 3_600_000], ["minute", 60_000]] as const

/** Such as `30 hours` or `3 days`. */
export const duration = (millis: number): string => {
  const [unit, length] = SPANS.find(([, one]) => millis >= 2 * one) ?? ["second", 1_000]
  return counted(Math.round(millis / length), unit)
}
