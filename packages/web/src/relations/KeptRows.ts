/** The ids of the people whose relation to the viewer was changed on the current page. `Extras.tsx` empties the set. */
export const keptRows = new Set<string>()
