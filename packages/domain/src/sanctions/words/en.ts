/** The English texts about sanctions that both the server and the web app show. */
export const texts = {
  kinds: {
    none: { title: "Warning", effect: "The account works as before." },
    sensitive: {
      title: "Media marked as sensitive",
      effect: "Pictures and videos of the account are hidden behind a warning."
    },
    silence: {
      title: "Account limited",
      effect: "Only followers see the account’s posts in timelines, threads and search. New follows need approval."
    },
    disable: { title: "Account frozen", effect: "The account can’t be used. Its profile and posts stay visible." },
    suspend: { title: "Account suspended", effect: "The account can’t be used, and its profile and posts are hidden." }
  },
  appeals: {
    pending: "The appeal is waiting for a decision",
    approved: "The appeal was approved",
    rejected: "The appeal was rejected"
  },
  title: "Account status",
  none: "No warnings or sanctions",
  until: (time: string) => `Until ${time}`,
  forGood: "No end date",
  ended: "Ended",
  lifted: "Lifted",
  rules: "Rules concerned:",
  appealLabel: "Why should this be lifted? You can appeal once.",
  appeal: "Send appeal"
}
