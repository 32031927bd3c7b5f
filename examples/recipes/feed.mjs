/** The feed in the browser. It talks to Rookery directly, with tokens from the site's server. */
import createClient from "openapi-fetch"
/** @import { paths } from "./rookery.js" */

const address = new URLSearchParams(location.search)
/** On a recipe's page, `recipe` is the site's id of it. That is also the name of its feed of tips. */
const [user, recipe] = [address.get("user") ?? "17", address.get("recipe")]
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
  const about = post.feeds ? "a tip" : `${Number(post.custom?.minutes)} minutes`
  find("small", card).textContent = `${post.account.display_name} · ${day} · ${about}`
  const page = new URLSearchParams({ user, recipe: post.feeds?.[0] ?? post.external_id ?? "" })
  find("a", card).setAttribute("href", `?${page}`)
  find("button", card).textContent = `${post.favourited ? "Liked" : "Like"} · ${post.favourites_count}`
  find("button", card).addEventListener("click", () => {
    const params = { path: { id: post.id } }
    void rookery.POST("/api/v1/statuses/{id}/favourite", { params }).then(dataOf).then(show)
  })
  if (!card.isConnected) find("main").prepend(card)
}

/** @param {{ id: string, app_message?: { text: string } }} notification */
const notify = ({ app_message: message, id }) => {
  if (message === undefined || document.getElementById(`n${id}`) !== null) return
  find("ul").prepend(Object.assign(document.createElement("li"), { id: `n${id}`, textContent: message.text }))
}

const feed = { params: { path: { name: recipe ?? "" } } }

const load = async () => {
  const posts = recipe ? rookery.GET("/api/x/feeds/{name}/statuses", feed) : rookery.GET("/api/v1/timelines/home")
  dataOf(await posts)?.toReversed().forEach(show)
  const params = { query: { "types[]": ["app.message"] } }
  dataOf(await rookery.GET("/api/v1/notifications", { params }))?.toReversed().forEach(notify)
}

/** The stream ends when its token expires. Loading after each connection fills the gap. */
const connect = () => {
  const query = new URLSearchParams(recipe ? { stream: "feed", feed: recipe } : { stream: "user" })
  const socket = new WebSocket(`${baseUrl.replace("http", "ws")}/api/v1/streaming?${query}`, token)
  socket.addEventListener("open", () => void load())
  socket.addEventListener("message", ({ data }) => {
    const { event, payload } = JSON.parse(data)
    if (event === "update" || event === "status.update") show(JSON.parse(payload))
    if (event === "delete") document.getElementById(payload)?.remove()
    if (event === "notification") notify(JSON.parse(payload))
  })
  const again = () => void session().then((fresh) => token = fresh.token).finally(connect)
  socket.addEventListener("close", () => setTimeout(again, 2000))
}

const form = /** @type {HTMLFormElement} */ (find(recipe ? "#tip" : "#dish"))
form.hidden = false
form.addEventListener("submit", (event) => {
  event.preventDefault()
  // A real site saves the recipe first, and uses its id. Sending that again would not post twice.
  const body = recipe
    ? { status: form.tip.value, feeds: [recipe] }
    : { status: form.dish.value, custom: { minutes: form.minutes.valueAsNumber }, external_id: `recipe/${Date.now()}` }
  void rookery.POST("/api/v1/statuses", { body }).then(dataOf).then((post) => post && form.reset())
})

if (recipe) {
  let following = dataOf(await rookery.GET("/api/x/feeds/{name}", feed))?.following
  const label = () => find("#follow").textContent = following ? "Unfollow" : "Follow"
  label()
  find("#follow").addEventListener("click", async () => {
    const path = following ? "/api/x/feeds/{name}/unfollow" : "/api/x/feeds/{name}/follow"
    following = dataOf(await rookery.POST(path, feed))?.following ?? following
    label()
  })
  find("#cooked").addEventListener("click", async () => {
    const { ok } = await fetch(`/cooked${location.search}`, { method: "POST" })
    find("#cooked").textContent = ok ? "Cooked" : "Try again"
  })
}

find("h1").textContent = recipe ? `Tips for ${recipe}` : `What ${name}'s friends cook`
connect()
