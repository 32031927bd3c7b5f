/** The websites that sample posts link to. Their names are reserved for examples, and the demo answers for them. */
import type { OutgoingSettings } from "@rookery/front/outgoing/GuardedClient"
import type { Drawings } from "./Drawings.ts"

export const links = {
  bridge: "https://gazette.example/old-bridge",
  trees: "https://town.example/mill-street",
  stars: "https://gazette.example/dark-hour"
}

const pages = new Map([
  [links.bridge, {
    site: "The River Gazette",
    title: "The old bridge turns 300, and gets its lanterns back",
    description: "Six arches, two floods and one runaway circus horse: a short history, and the plans for the party.",
    scene: "oldMap"
  }],
  [links.trees, {
    site: "Town hall",
    title: "Twelve trees and four benches for Mill Street",
    description: "What changes in spring, where deliveries will stop, and how to adopt a tree.",
    scene: "street"
  }],
  [links.stars, {
    site: "The River Gazette",
    title: "For one hour, the town will switch off its lights",
    description: "The school lends out telescopes. The best view is from the ferry landing.",
    scene: "telescope"
  }]
])

/** Replaces the network. */
export const make = ({ scenes }: Pick<Drawings, "scenes">): NonNullable<OutgoingSettings["standIn"]> => (url) => {
  const page = pages.get(url.href.replace(/\.jpg$/, ""))
  if (page === undefined) return undefined
  if (url.href.endsWith(".jpg")) return { type: "image/jpeg", body: scenes.get(page.scene)! }
  const tags = { site_name: page.site, title: page.title, description: page.description, image: `${url.href}.jpg` }
  const head = Object.entries(tags).map(([name, value]) => `<meta property="og:${name}" content="${value}">`)
  return { type: "text/html; charset=utf-8", body: Buffer.from(`<!doctype html><head>${head.join("")}</head>`) }
}
