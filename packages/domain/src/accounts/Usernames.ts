/**
 * Usernames that nobody may choose, because the account would look like one of the staff, or like a page of the server.
 */

/** Most former names of one account. Each stays taken, so one account must not be able to collect names without end. */
export const formerNamesMax = 100

/** Names that staff often use. */
export const reservedByDefault: ReadonlyArray<string> = (
  "abuse admin administration administrator help helpdesk hostmaster mailerdaemon mod moderation moderator nobody noreply official operator " +
  "owner postmaster rookery security staff support sysadmin system team webadmin webmaster"
).split(" ")

/** Names that look like a page of the server. */
const pages = new Set(
  ("about account accounts api auth inbox info instance login logout mail media oauth privacy public root server settings signin signup " +
    "tags terms users www").split(" ")
)

/** Whether the text is a sequence of these words. Takes quadratic time, but usernames are short. */
const consistsOf = (text: string, words: ReadonlySet<string>): boolean => {
  const ends = [0]
  for (let end = 1; end <= text.length; end++) {
    if (ends.some((start) => words.has(text.slice(start, end)))) ends.push(end)
  }
  return ends.at(-1) === text.length
}

/**
 * Makes a function that returns whether a name is reserved in some form: in the plural, with underscores or digits, or
 * joined with other reserved names. So `mod` also reserves `Mods`, `_mod_`, `mod2` and `ModTeam`. Give it names of at
 * most 30 characters.
 */
export const makeIsReserved = (reserved: ReadonlyArray<string>) => {
  const singular = reserved.map((word) => word.toLowerCase().replaceAll("_", ""))
  const words = new Set(singular.flatMap((word) => [word, `${word}s`]))
  return (username: string): boolean => {
    const name = username.toLowerCase().replaceAll("_", "")
    const letters = name.replaceAll(/\d+/g, "")
    return pages.has(name) || (letters !== "" && consistsOf(letters, words))
  }
}
