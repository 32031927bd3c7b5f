/** What the oldest supported Safari lacks, by MDN's data. */
import { createRequire } from "node:module"

export const oldestSafari = "16.4"

const require = createRequire(import.meta.url)
const { api, javascript } = require("@mdn/browser-compat-data")

const isSupported = ({ __compat }): boolean =>
  [__compat.support.safari_ios].flat().some(({ alternative_name, flags, prefix, version_added, version_removed }) =>
    !(alternative_name || flags || prefix || version_removed) &&
    Number.parseFloat(String(version_added).replace("≤", "")) <= Number(oldestSafari)
  )

/** All functions and properties of classes. Other entries with an underscore are events and notes about behaviour. */
export const members = Object.entries({ ...api, ...javascript.builtins }).flatMap(([owner, entries]) =>
  [["", entries], ...Object.entries(entries)].flatMap(([key, entry]) => {
    const name = key.replace("_static", "")
    if (!entry.__compat || name.includes("_") || name.includes("@") || name === owner) return []
    return [{
      owner: key === "" ? "Window" : owner,
      name: name || owner,
      isStatic: name !== key,
      isSupported: isSupported(entry)
    }]
  })
)

/** A script that takes from a current browser all that the old Safari lacks. */
export const imitation = `for (const [owner, name, isStatic] of ${
  JSON.stringify(members.filter((one) => !one.isSupported).map(({ isStatic, name, owner }) => [owner, name, isStatic]))
}) {
  const holder = owner === "Window" ? globalThis : globalThis[owner]
  for (const place of [holder, isStatic || holder?.prototype]) if (place instanceof Object) Reflect.deleteProperty(place, name)
};`
