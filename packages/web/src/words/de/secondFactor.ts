/** Texts about second factors, passkeys and single sign-on. */
export const secondFactor = {
  title: "Zwei Faktoren und Passkeys",
  hint: "Schütze dein Konto mit mehr als einem Passwort",
  tooManyLogIns: (when: string) =>
    `Aus deinem Netz kamen zu viele Anmeldungen. Du kannst es ${when} noch einmal versuchen.`,
  isOn: "Die Zwei-Faktor-Anmeldung ist an. Ein Passwort allein öffnet dein Konto nicht.",
  isOff:
    "Mit einem Passkey oder einer Authenticator-App öffnet ein Passwort allein dein Konto nicht mehr. Deine anderen Apps und Browser müssen sich dann neu anmelden.",
  required: "Das Team dieses Servers braucht einen zweiten Faktor",
  addOne: "Zweiten Faktor hinzufügen",
  passkeys: "Passkeys",
  onlyAfterPassword: "Funktioniert nur nach deinem Passwort",
  passkeysHint: "Melde dich mit Fingerabdruck, Gesicht, Displaysperre oder Sicherheitsschlüssel an.",
  addPasskey: "Passkey hinzufügen",
  passkeyName: "Name des Passkeys",
  noPasskeys: "Passkeys brauchen einen Server mit https-Adresse.",
  passkeysAt: (origin: string) => `Öffne diesen Server unter ${origin}, um Passkeys zu nutzen.`,
  app: "Authenticator-App",
  appHint: "Eine App auf deinem Handy zeigt alle 30 Sekunden einen neuen Code.",
  addApp: "App hinzufügen",
  replaceApp: "Andere App verwenden",
  scan: "Scanne das mit deiner Authenticator-App, oder tippe den Schlüssel ein.",
  qrCode: "QR-Code für deine Authenticator-App",
  code: "Code aus der App",
  wrongCode: "Der Code ist falsch. Prüfe die Uhrzeit deines Handys.",
  turnOn: "Einschalten",
  codes: "Wiederherstellungscodes",
  codesLeft: (count: number) => `Jeder ersetzt einmal deinen zweiten Faktor. Unbenutzt: ${count}.`,
  newCodes: "Neue Codes erzeugen",
  oldCodesEnd: "Deine alten Codes gelten dann nicht mehr.",
  keepCodes:
    "Bewahre diese Wiederherstellungscodes sicher auf. Jeder lässt dich einmal herein, wenn du deinen zweiten Faktor verlierst. Sie werden nicht noch einmal gezeigt.",
  download: "Herunterladen",
  done: "Fertig",
  next: "Weiter",
  cancel: "Abbrechen",
  remove: "Entfernen",
  added: (time: string) => `Hinzugefügt: ${time}`,
  sso: "Single Sign-on",
  formerProvider: "Früheres Single Sign-on",
  formerProviderHint: "Dieser Server bietet es nicht mehr an. Kommt es zurück, öffnet es wieder dein Konto.",
  ssoHint: (provider: string) => `Melde dich mit deinem Konto bei ${provider} an.`,
  link: (provider: string) => `${provider} verknüpfen`,
  confirmFirst: "Dein Konto hat kein Passwort. Bestätige zuerst, dass du es bist.",
  confirmWith: (provider: string) => `Mit ${provider} bestätigen`,
  confirmed: "Du hast bestätigt, dass du es bist.",
  needsPassword: "Dein Konto hat kein Passwort. Wähle eines über „Passwort vergessen?“ auf der Anmeldeseite.",
  logIn: "Anmeldung",
  logInHint: "Single Sign-on, zweiter Faktor für das Team",
  require: "Zweiten Faktor vom Team verlangen",
  requireHint: "Moderatoren, Admins und Inhaber können ihre Rolle erst damit nutzen. Richte zuerst deinen eigenen ein.",
  register: "Registriere diesen Server bei einem OpenID-Connect-Anbieter, mit dieser Redirect-URI:",
  providerName: "Name auf der Anmeldeseite",
  issuer: "Issuer-URL",
  clientId: "Client-ID",
  clientSecret: "Client-Secret",
  unchanged: "Unverändert",
  admits: "Alle aufnehmen, die sich dort anmelden können",
  admitsHint: "Sie bekommen auch bei geschlossener oder geprüfter Registrierung ein Konto. Sperren gelten weiter.",
  turnOff: "Ausschalten",
  offMeaning: "Wer weder Passwort noch Passkey hat, braucht dann einen Link, um ein Passwort zu wählen.",
  requirement: {
    passwords: "Passwörter",
    title: "Single Sign-on verlangen",
    hint: "Schaltet Anmeldung und Registrierung per Passwort ab. Du siehst vorher, wer ausgesperrt würde.",
    linkOwn: "Verknüpfe zuerst dein eigenes Konto, damit du dich nicht aussperrst.",
    meaning:
      "Passwörter und Passkeys melden niemanden mehr an, und Apps können sich nicht mehr per Passwort anmelden oder registrieren. Wer angemeldet ist, bleibt es.",
    wayBack: (command: string) =>
      `Falls der Anbieter ausfällt, führe auf dem Server „${command}“ aus, um wieder hineinzukommen.`,
    ends: "Single Sign-on wird dann nicht mehr verlangt, Passwörter funktionieren also wieder.",
    onlyWith: (provider: string) => `Dieser Server verlangt die Anmeldung mit deinem Konto bei ${provider}.`,
    passkeysHint: "Single Sign-on ist Pflicht, ein Passkey dient daher nur als zweiter Faktor.",
    confirmFirst: "Dieser Server verlangt Single Sign-on. Bestätige zuerst, dass du es bist."
  },
  lockouts: {
    mustLink: (count: number) =>
      `Noch nicht verknüpft: ${count}. Passwort oder Passkey führen dann nur zum Verknüpfen. Wer kein Konto beim Anbieter hat, ist ausgesperrt.`,
    lockedOut: (count: number) =>
      `Ausgesperrt: ${count}. Sie haben weder Passwort noch Passkey und brauchen einen Link, um ein Passwort zu wählen.`,
    you:
      "Du gehörst dazu. Wähle zuerst in deinen Einstellungen ein Passwort, während Single Sign-on nicht verlangt wird.",
    nobody: "Niemand würde ausgesperrt.",
    noAnswerFrom: (names: string) =>
      `Keine Antwort von ${names}. Die Leute dort sind nicht mitgezählt, es können also mehr ausgesperrt werden.`,
    uncheckedSecret:
      "Der Anbieter konnte das neue Secret nicht bestätigen, und ein falsches würde alle aussperren. Probiere nach dem Speichern eine Anmeldung aus und verlange Single Sign-on dann erneut.",
    otherIssuer:
      "Verknüpfungen mit dem bisherigen Issuer funktionieren dann nicht mehr, und alle müssen ihr Konto neu verknüpfen.",
    otherClient:
      "Manche Anbieter, etwa Microsoft Entra ID, vergeben für jeden Client eine andere Identität. Die Verknüpfungen funktionieren dann nicht mehr, was sich hier nicht zählen lässt."
  },
  reset: "Zweite Faktoren zurücksetzen",
  resetMeaning:
    "Das entfernt Passkeys, Authenticator-App und Wiederherstellungscodes und beendet alle Anmeldungen. Vergewissere dich, dass die Bitte wirklich von dieser Person kommt.",
  wasReset: "Die zweiten Faktoren wurden entfernt",
  hadNone: "Dieses Konto hat keinen zweiten Faktor"
}
