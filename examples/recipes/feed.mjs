/** The feed in the browser. It talks to Rookery directly, with tokens from the site's server. */
import createClient from "openapi-fetch"
/** @import { paths } from "./rookery.js" */

const user = new URLSearchParams(location.search).get("user") ?? "17"
const session = async () => (await fetch(`/session?user=${user}`)).json()
let { baseUrl, name, token } = await session()

/** @type {import("openapi-fetch").Client<paths>} */
const rookery = createClient({ baseUrl })
/** @typedef {import("openapi-fetch").MethodResponse<typeof rookery, "get", "/api/v1/statuses/{id}">} Status */
rookery.use({ onRequest: ({ request }) => void request.headers.set("authorization", `Bearer ${token}`) })

/** @param {string} selector @param {ParentNode} parent */
const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector))

/** Returns the data of an answer, or shows its error. @template T @param {{ data?: T, error?: { error: string } }} answer */
const dataOf = ({ data, error }) => {
  find("[role=alert]").textContent = error?.error ?? ""
  return data
}

/** Adds a post at the top, or renews it in its place. @param {Status | undefined} post */
const show = (post) => {
  if (post === undefined) return
  const card = document.getElementById(post.id) ?? document.createElement("article")
  card.id = post.id
  card.innerHTML = find("template").innerHTML
  // Rookery escapes `content`. Names and custom fields are as users sent them, so they must stay text.
  find("h2", card).innerHTML = post.content
  const day = new Date(post.created_at).toLocaleDateString("en", { dateStyle: "medium" })
  find("small", card).textContent = `${post.account.display_name} · ${day} · ${Number(post.custom?.minutes)} minutes`
  find("button", card).textContent = `${post.favourited ? "Liked" : "Like"} · ${post.favourites_count}`
  find("button", card).addEventListener("click", () => {
    const params = { path: { id: post.id } }
    void rookery.POST("/api/v1/statuses/{id}/favourite", { params }).then(dataOf).then(show)
  })
  if (!card.isConnected) find("main").prepend(card)
}

const load = async () => dataOf(await rookery.GET("/api/v1/timelines/home"))?.toReversed().forEach(show)

/** The stream ends when its token expires. Loading after each connection fills the gap. */
const connect = () => {
  const socket = new WebSocket(`${baseUrl.replace("http", "ws")}/api/v1/streaming?stream=user`, token)
  socket.addEventListener("open", () => void load())
  socket.addEventListener("message", ({ data }) => {
    const { event, payload } = JSON.parse(data)
    if (event === "update" || event === "status.update") show(JSON.parse(payload))
    if (event === "delete") document.getElementById(payload)?.remove()
  })
  const again = () => void session().then((fresh) => token = fresh.token).finally(connect)
  socket.addEventListener("close", () => setTimeout(again, 2000))
}

const form = /** @type {HTMLFormElement} */ (find("form"))
form.addEventListener("submit", (event) => {
  event.preventDefault()
  const custom = { minutes: form.minutes.valueAsNumber }
  // A real site saves the recipe first, and uses its id. Sending that again would not post twice.
  const body = { status: form.dish.value, custom, external_id: `recipe/${Date.now()}` }
  void rookery.POST("/api/v1/statuses", { body }).then(dataOf).then((post) => post && form.reset())
})

find("h1").textContent = `What ${name}'s friends cook`
connect()
