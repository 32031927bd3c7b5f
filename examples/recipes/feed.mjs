/** The feed in the browser. It talks to Rookery directly, with tokens from the site's server. */
import { createClient } from "@rookery/client"
/** @import { Notification, Status } from "@rookery/client" */

const address = new URLSearchParams(location.search)
/** On a recipe's page, `recipe` is the site's id of it. That is also the name of its feed of tips. */
const [user, recipe] = [address.get("user") ?? "17", address.get("recipe")]
const { name, url } = await (await fetch(`/session?user=${user}`)).json()
const rookery = createClient({ url, token: () => fetch(`/token?user=${user}`) })

/** @param {string} selector @param {ParentNode} parent */
const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector))

/** @param {Error | undefined} error */
const showError = (error) => find("[role=alert]").textContent = error?.message ?? ""
addEventListener("unhandledrejection", ({ reason }) => showError(reason))

/** @param {Status} entry */
const cardOf = (entry) => {
  const post = entry.reblog ?? entry
  const card = document.createElement("article")
  card.innerHTML = find("template").innerHTML
  // Rookery escapes `content`. Names and custom fields are as users sent them, so they must stay text.
  find("h2", card).innerHTML = post.content
  const day = new Date(post.created_at).toLocaleDateString("en", { dateStyle: "medium" })
  const about = post.feeds ? "a tip" : `${Number(post.custom?.minutes)} minutes`
  find("small", card).textContent = `${post.account.display_name} · ${day} · ${about}`
  for (const { description, preview_url: src } of post.media_attachments) {
    card.prepend(Object.assign(new Image(), { src, alt: description ?? "" }))
  }
  const page = new URLSearchParams({ user, recipe: post.feeds?.[0] ?? post.external_id ?? "" })
  find("a", card).setAttribute("href", `?${page}`)
  find("button", card).textContent = `${post.favourited ? "Liked" : "Like"} · ${post.favourites_count}`
  // The timeline takes the liked post from the response.
  find("button", card).onclick = () => rookery.post("/api/v1/statuses/{id}/favourite", { path: { id: post.id } })
  return card
}

/** @param {Notification} notification */
const notify = ({ app_message: message, id }) => {
  if (message === undefined || document.getElementById(`n${id}`) !== null) return
  find("ul").prepend(Object.assign(document.createElement("li"), { id: `n${id}`, textContent: message.text }))
}

const timeline = recipe ? rookery.liveFeed(recipe) : rookery.liveHome({ onNotification: notify })
timeline.subscribe(({ error, hasMore, posts }) => {
  find("main").replaceChildren(...posts.map(cardOf))
  find("#more").hidden = !hasMore
  showError(error)
})
find("#more").onclick = timeline.loadMore

const form = /** @type {HTMLFormElement} */ (find(recipe ? "#tip" : "#dish"))
form.hidden = false
form.addEventListener("submit", async (event) => {
  event.preventDefault()
  if (recipe) await rookery.publish({ status: form.tip.value, feeds: [recipe] })
  else {
    // A real site saves the recipe first, and uses its id. Sending that again would not post twice.
    const [custom, external_id] = [{ minutes: form.minutes.valueAsNumber }, `recipe/${Date.now()}`]
    await rookery.publish({ status: form.dish.value, files: form.photo.files, custom, external_id })
  }
  form.reset()
})

find("h1").textContent = recipe ? `Tips for ${recipe}` : `What ${name}'s friends cook`

if (recipe) {
  const feed = { path: { name: recipe } }
  /** @param {{ following?: boolean }} state */
  const showFollow = ({ following }) => {
    const path = following ? "/api/x/feeds/{name}/unfollow" : "/api/x/feeds/{name}/follow"
    find("#follow").textContent = following ? "Unfollow" : "Follow"
    find("#follow").onclick = async () => showFollow(await rookery.post(path, feed))
  }
  find("#cooked").onclick = async () => {
    const { ok } = await fetch(`/cooked${location.search}`, { method: "POST" })
    find("#cooked").textContent = ok ? "Cooked" : "Try again"
  }
  showFollow(await rookery.get("/api/x/feeds/{name}", feed))
} else {
  const earlier = await rookery.get("/api/v1/notifications", { query: { "types[]": ["app.message"] } })
  earlier.toReversed().forEach(notify)
}
