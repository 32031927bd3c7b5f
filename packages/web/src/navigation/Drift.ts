/** Chooses the row that marks the reader's place, and says how far a change of the page has moved that row. */

/** In pixels below the upper edge of what the reader sees. */
export interface Box {
  readonly top: number
  readonly bottom: number
}

/** A row before the change. */
export interface Row extends Box {
  /** Where it is after the change. Undefined if it is gone. */
  readonly now: Box | undefined
  /** Whether the reader has pressed something in it since they last scrolled. */
  readonly isPressed: boolean
}

/** The height of a post's buttons. A post that shows only its buttons has been read. */
export const readPixels = 44

/** The rows on each side of the screen's first one that count for `hasChangedPlaces`, which takes quadratic time. */
const nearMax = 40

/** Whether the row has passed others, as a chat does with a new message. Those that it has passed have passed fewer. */
const hasChangedPlaces = (row: Row, rows: ReadonlyArray<Row>): boolean => {
  const passedBy = ({ now, top }: Row): ReadonlyArray<Row> =>
    rows.filter((other) => other.now !== undefined && (top - other.top) * (now!.top - other.now.top) < 0)
  const passed = passedBy(row)
  return passed.some((other) => passedBy(other).length < passed.length)
}

/**
 * Returns the pixels by which to scroll down so that the reader keeps their place. `rows` are in the order of the page,
 * and `height` is that of the screen. If the first row begins below `leadMax`, the reader looks at what stands above
 * the rows, such as a profile.
 */
export const driftOf = (rows: ReadonlyArray<Row>, height: number, leadMax: number): number => {
  const at = rows.findIndex(({ bottom }) => bottom > readPixels)
  const first = rows[at]
  if (first === undefined || first.top >= height) return 0
  const near = rows.slice(Math.max(0, at - nearMax), at + nearMax)
  const stays = (row: Row): boolean => row.now !== undefined && !hasChangedPlaces(row, near)
  const shown = rows.filter(({ bottom, top }) => bottom > 0 && top < height)
  const pressed = shown.findLast((row) => row.isPressed && stays(row))
  if (pressed === undefined && at === 0 && first.top > leadMax) return 0
  // If a row goes that is partly scrolled away, the reader is already at those below it.
  const anchor = pressed ?? (first.top < 0 ? shown.slice(shown.indexOf(first)) : [first]).find(stays)
  if (anchor !== undefined) return anchor.now!.top - anchor.top
  // What follows the lost rows moves up to where they began, so that nothing unread slips above the screen.
  const above = rows[at - 1]
  if (above !== undefined && stays(above)) return above.now!.bottom - (above.bottom - Math.min(0, first.top))
  const below = rows.slice(at).find(stays)
  return below === undefined ? 0 : below.now!.top - Math.max(0, first.top)
}
