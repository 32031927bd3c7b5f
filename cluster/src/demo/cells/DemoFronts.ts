/** Makes the fronts of the cells those of a demo: they offer its logins, and contact no other site. */
import type { FrontSettings } from "@rookery/front/Settings"
import { readFile, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { deserialize, serialize } from "node:v8"
import type { Drawings } from "../Drawings.ts"
import * as Sites from "../Sites.ts"

/** Names the file. Only the demo sets it. */
const variable = "ROOKERY_DEMO_FILE"

interface Contents extends Pick<Drawings, "scenes"> {
  readonly logins: NonNullable<FrontSettings["demoLogins"]>
}

/** Returns the environment for the fronts. */
export const prepare = async (folder: string, contents: Contents): Promise<Readonly<Record<string, string>>> => {
  const file = join(folder, "fronts.bin")
  await writeFile(file, serialize(contents), { mode: 0o600 })
  return { [variable]: file }
}

/** Returns how this front differs from a real one: not at all, unless the demo has started it. */
export const variant = async (): Promise<Partial<FrontSettings>> => {
  const file = process.env[variable]
  if (file === undefined) return {}
  const contents: Contents = deserialize(await readFile(file))
  return { outgoing: { standIn: Sites.make(contents) }, demoLogins: contents.logins }
}
