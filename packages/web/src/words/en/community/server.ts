/** Texts about the server's name, description and readers. */
export const server = {
  title: "Server",
  hint: "Its name, description and contact email, and who may read it",
  name: "Server name",
  description: "Description",
  descriptionHint: "One or two sentences. Visitors and apps see them.",
  contact: "Contact email",
  membersOnly: "Members only",
  membersOnlyHint: "Nothing is readable without logging in. Open sign-up then changes to “By approval”.",
  nowByApproval: "Saved. New members now need approval. You can change that under “Sign-up”.",
  contactHint: "Everybody can see this email address.",
  fixed: (variable: string) =>
    `The environment variable ${variable} sets this. To change it here, remove the variable and restart the server.`
}
