/** The commands that run Rookery where it is installed. Messages use them when they tell people what to type. */

const IN_CHECKOUT = "npm run rookery --"

/** The launcher of the package sets it (scripts/rookery.mjs), for example to `npx rookery`. */
const installed = process.env["ROOKERY_COMMAND"]

/** What people type before a subcommand. */
export const rookery: string = installed ?? IN_CHECKOUT

/** The same for scripts that read the output, to which `npm run` would add lines of its own. */
export const quietRookery: string = installed ?? "npm run --silent rookery --"

/** Starts the single process. */
export const start: string = installed === undefined ? "npm start" : `${installed} start`

/** Quotes a value for the shell if necessary. */
export const quote = (value: string): string =>
  /^[\w./:@%+,-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`

/** The values of a command's flags, by their names in camelCase. */
export type Flags = Readonly<Record<string, boolean | number | string | ReadonlyArray<string> | undefined>>

/** `{ withoutKey: true, server: ["a"] }` becomes `--without-key --server a`. */
export const argumentsOf = (flags: Flags): ReadonlyArray<string> =>
  Object.entries(flags).flatMap(([key, value]) => {
    const flag = `--${key.replaceAll(/[A-Z]/g, "-$&").toLowerCase()}`
    if (typeof value === "boolean") return value ? [flag] : []
    return [value ?? []].flat().flatMap((one) => [flag, String(one)])
  })

/** Rewrites the commands in an error message. The packages that write them do not know how they were installed. */
export const localize = (message: string): string => message.replaceAll(IN_CHECKOUT, () => rookery)
