/** First segments of the paths that only the server can answer. The app would say that they do not exist. */
const serverSegments: ReadonlySet<string> = new Set(
  `.well-known account-status api archive assets auth avatars confirm-email disputes emoji fonts forgot-password headers
  health invite log-in logo media metrics nodeinfo oauth privacy-policy ready reported-media reset-password setup
  sign-up terms terms-of-service unsubscribe users`.split(/\s/).filter(Boolean)
)

export const isOfApp = ({ pathname }: URL): boolean =>
  !serverSegments.has(pathname.split("/")[1]!) && !pathname.endsWith(".rss") && pathname !== "/settings/delete"
