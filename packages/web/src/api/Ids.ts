/** Whether one id is newer than another. Ids are decimal numbers without leading zeros. */
export const isNewer = (id: string, than: string): boolean =>
  id.length === than.length ? id > than : id.length > than.length

/**
 * Whether a text has the form of an id. Check every id from an address: masto puts it into the path of a request
 * without encoding it.
 */
export const isId = (text: string): boolean => /^[0-9]+$/.test(text)
