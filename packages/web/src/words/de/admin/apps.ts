/** Texts about apps with accounts of their own, and their keys. */
export const apps = {
  title: "Apps und Schlüssel",
  hint: "Lass deine eigene App Konten anlegen und für sie handeln",
  intro:
    "Eine App hat eigene Konten. Ihre Schlüssel handeln nie für das Team oder für Personen, die sich hier registriert haben.",
  add: "App hinzufügen",
  name: "Name der App",
  nameHint: "Beiträge aus der App zeigen diesen Namen.",
  spread: "Neue Konten auf die Zellen verteilen",
  spreadHint: "Wirkt nur, wenn dieser Server mehrere Zellen hat. Bestehende Konten bleiben, wo sie sind.",
  empty: "Noch keine Apps",
  remove: "App entfernen",
  confirmRemove: "Diese App entfernen?",
  createKey: "Schlüssel erstellen",
  kind: "Art des Schlüssels",
  server: "Serverschlüssel",
  serverHint: "Der Server der App sendet ihn, um Konten anzulegen und für sie zu handeln.",
  signing: "Signaturschlüssel",
  signingHint: "Der Server der App signiert damit kurzlebige Tokens für die Browser ihrer Nutzer.",
  scopes: "Berechtigungen",
  scopesHint:
    "Trenne sie mit Leerzeichen, etwa „read write:statuses“. Mit „moderate“ darf ein Serverschlüssel die Konten der App sperren und ihre Meldungen erledigen.",
  days: "Tage bis zum Ablauf (leer für nie)",
  limit: "Anfragen pro Minute",
  limitHint: (count: string) =>
    `Wenn leer: ${count} für einen Serverschlüssel und kein eigenes Limit für einen Signaturschlüssel.`,
  keyId: "ID des Schlüssels",
  secret: "Geheimnis",
  shownOnce: "Kopiere das Geheimnis jetzt. Es wird nicht noch einmal angezeigt.",
  copy: "Geheimnis kopieren",
  copied: "Geheimnis kopiert",
  done: "Fertig",
  noKeys: "Noch keine Schlüssel",
  revoke: "Widerrufen",
  confirmRevoke: "Diesen Schlüssel widerrufen? Anfragen und Streams, die ihn nutzen, enden sofort.",
  expired: "Abgelaufen",
  perMinute: (count: string) => `Anfragen pro Minute: ${count}`
}
