/** Texts about the server's name, description and readers. */
export const server = {
  title: "Server",
  hint: "Name, Beschreibung, Kontakt-E-Mail und wer mitlesen darf",
  name: "Servername",
  description: "Beschreibung",
  descriptionHint: "Ein oder zwei Sätze. Besucher und Apps sehen sie.",
  contact: "Kontakt-E-Mail",
  membersOnly: "Nur für Mitglieder",
  membersOnlyHint: "Ohne Anmeldung ist nichts lesbar. Eine offene Registrierung wechselt dann zu „Nach Freigabe“.",
  nowByApproval:
    "Gespeichert. Neue Mitglieder brauchen jetzt eine Freigabe. Das kannst du unter „Registrierung“ ändern.",
  contactHint: "Alle können diese E-Mail-Adresse sehen.",
  fixed: (variable: string) =>
    `Die Umgebungsvariable ${variable} legt das fest. Um es hier zu ändern, entferne die Variable und starte den Server neu.`
}
