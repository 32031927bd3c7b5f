/** The title of the browser's tab, with the number of unread notifications. */

let title: string | undefined
let unread = 0

const update = (): void => {
  // The count can arrive before the first page has loaded.
  title ??= document.title
  document.title = unread === 0 ? title : `(${unread}) ${title}`
}

export const setTitle = (text: string): void => {
  title = text
  update()
}

export const setUnread = (count: number): void => {
  unread = count
  update()
}
