/** Formats figures for people. */

/** Such as `12,345`. */
export const count = (value: number | bigint): string => value.toLocaleString("en-US")

const UNITS = ["B", "kB", "MB", "GB", "TB"]

/** Such as `12.3 MB`. */
export const bytes = (value: number): string => {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log10(Math.max(1, value)) / 3))
  return `${(value / 1000 ** unit).toFixed(unit === 0 ? 0 : 1)} ${UNITS[unit]}`
}
