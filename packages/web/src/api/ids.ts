/** Whether one id is newer than another. Ids are decimal numbers without leading zeros. */
export const isNewer = (id: string, than: string): boolean => id.length === than.length ? id > than : id.length > than.length
