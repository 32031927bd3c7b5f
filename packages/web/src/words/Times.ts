/** Formats dates and times for people. */

/**
 * Keeps one formatter for each language. Making one is slow and takes much memory outside the heap, and every post
 * needs several.
 */
const perLanguage = <Format>(make: (language: string) => Format) => {
  const made = new Map<string, Format>()
  return (language: string): Format => {
    if (!made.has(language)) made.set(language, make(language))
    return made.get(language)!
  }
}

const formats = {
  shortAgo: perLanguage((language) => new Intl.RelativeTimeFormat(language, { numeric: "auto", style: "short" })),
  ago: perLanguage((language) => new Intl.RelativeTimeFormat(language, { numeric: "auto" })),
  day: perLanguage((language) => new Intl.DateTimeFormat(language, { day: "numeric", month: "short" })),
  dayOfYear: perLanguage((language) =>
    new Intl.DateTimeFormat(language, { day: "numeric", month: "short", year: "numeric" })
  ),
  full: perLanguage((language) => new Intl.DateTimeFormat(language, { dateStyle: "long", timeStyle: "short" })),
  date: perLanguage((language) => new Intl.DateTimeFormat(language, { dateStyle: "long" })),
  utcDate: perLanguage((language) => new Intl.DateTimeFormat(language, { dateStyle: "long", timeZone: "UTC" })),
  compact: perLanguage((language) => new Intl.NumberFormat(language, { notation: "compact" }))
}

const units: ReadonlyArray<readonly [unit: Intl.RelativeTimeFormatUnit, seconds: number]> = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
  ["second", 1]
]

const day = 86_400_000

/** The largest unit that fits, such as `5 min ago` or `in 2 hr`. */
export const relative = (time: number, now: number, language: string): string => {
  const seconds = Math.round((time - now) / 1_000)
  const [unit, size] = units.find(([, size]) => Math.abs(seconds) >= size) ?? units.at(-1)!
  return formats.shortAgo(language).format(Math.trunc(seconds / size), unit)
}

/** The end of a wait, rounded up: `in 20 seconds`, `in 90 minutes`, `in 3 hours`. */
export const after = (seconds: number, language: string): string => {
  const ago = formats.ago(language)
  if (seconds >= 7_200) return ago.format(Math.ceil(seconds / 3_600), "hour")
  return seconds < 60 ? ago.format(seconds, "second") : ago.format(Math.ceil(seconds / 60), "minute")
}

/** A day that the server counts in UTC, such as `2026-01-31`. It covers parts of two of the reader's days, so it names its zone. */
export const utcDay = (text: string, language: string): string =>
  `${formats.utcDate(language).format(Date.parse(text))} (UTC)`

/** A short time for lists: relative within a week, then the date. */
export const short = (time: number, now: number, language: string): string => {
  if (now - time < 7 * day) return relative(time, now, language)
  const isThisYear = new Date(time).getFullYear() === new Date(now).getFullYear()
  return (isThisYear ? formats.day : formats.dayOfYear)(language).format(time)
}

/** Only English has narrow units of its own: those of German and Japanese are partly English. */
const ages = new Map(units.map(([unit]) => [
  unit,
  perLanguage((language) =>
    new Intl.NumberFormat(language, {
      style: "unit",
      unit,
      unitDisplay: language.startsWith("en") ? "narrow" : "short"
    })
  )
]))

/** `short` for the line of a name, which leaves little room: `54s`, `5m`, `3h`, `2d`. */
export const age = (time: number, now: number, language: string): string => {
  const seconds = (now - time) / 1_000
  const [unit, size] = units.find(([, size]) => seconds >= size) ?? []
  return unit === undefined || now - time >= 7 * day
    ? short(time, now, language)
    : ages.get(unit)!(language).format(Math.trunc(seconds / size!))
}

export const full = (time: number, language: string): string => formats.full(language).format(time)

export const date = (time: number, language: string): string => formats.date(language).format(time)

export const compactNumber = (count: number, language: string): string => formats.compact(language).format(count)

/** The length of a clip, as players show it: `0:07`, `12:30`, `1:02:03`. */
export const clipLength = (seconds: number): string => {
  const whole = Math.max(1, Math.round(seconds))
  const [hours, minutes] = [Math.floor(whole / 3_600), Math.floor(whole / 60) % 60]
  const parts = hours > 0 ? [hours, minutes, whole % 60] : [minutes, whole % 60]
  return parts.map((part, i) => String(part).padStart(i === 0 ? 1 : 2, "0")).join(":")
}
