/**
 * Decides whether a paste into a text field means its text or its files. Office programs add a picture of the copied
 * text. File managers add the names of the copied files, and browsers the address of a copied picture.
 */
import type { ClipboardEvent } from "react"

const isAddress = (line: string): boolean =>
  ["http://", "https://", "file://", "blob:", "data:"].some((scheme) => line.startsWith(scheme)) && !line.includes(" ")

/** A file manager may give the whole path, or hide the ending. */
const isNameOf = (line: string, { name }: File): boolean =>
  line.normalize().endsWith(name.normalize()) || name.normalize().startsWith(`${line.normalize()}.`)

const onlyNamesFiles = (text: string, html: string, files: ReadonlyArray<File>): boolean =>
  text.replaceAll("\r", "\n").split("\n").map((line) => line.trim()).filter((line) => line !== "").every((line) =>
    html === ""
      ? isAddress(line) || files.some((file) => isNameOf(line, file))
      : isAddress(line) && html.includes("<img")
  )

/** Returns a handler for `onPaste`. It leaves text to the browser. */
export const pasteFilesTo = (onFiles: (files: ReadonlyArray<File>) => void) => (event: ClipboardEvent): void => {
  const { clipboardData: data } = event
  const files = [...data.files]
  if (files.length === 0 || !onlyNamesFiles(data.getData("text/plain"), data.getData("text/html"), files)) return
  event.preventDefault()
  onFiles(files)
}
