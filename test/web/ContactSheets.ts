/** Puts screenshots side by side. */
import { join } from "node:path"
import sharp from "sharp"

const height = 600
const gap = 12
const rowsPerSheet = 4

/** Each row has the files of one page, in the same order of views. Writes `sheet-1.png` and so on. */
export const writeSheets = async (folder: string, rows: ReadonlyArray<ReadonlyArray<string>>): Promise<void> => {
  for (let first = 0; first < rows.length; first += rowsPerSheet) {
    const shown = rows.slice(first, first + rowsPerSheet)
    const pictures = []
    let width = 0
    for (const [row, files] of shown.entries()) {
      width = gap
      for (const file of files) {
        const { data, info } = await sharp(file).resize({ height }).png().toBuffer({ resolveWithObject: true })
        pictures.push({ input: data, left: width, top: gap + row * (height + gap) })
        width += info.width + gap
      }
    }
    const sheet = join(folder, `sheet-${first / rowsPerSheet + 1}.png`)
    await sharp({ create: { width, height: gap + shown.length * (height + gap), channels: 3, background: "grey" } })
      .composite(pictures).toFile(sheet)
    console.log(sheet)
  }
}
