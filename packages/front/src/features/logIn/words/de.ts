/** Texts of the pages for second factors, passkeys and single sign-on. */
import type { Texts } from "./en.ts"

export const de: Texts = {
  secondStep: "Bestätige, dass du es bist",
  code: "Code",
  codeHint: "Die sechs Ziffern aus deiner Authenticator-App oder ein Wiederherstellungscode.",
  recoveryCode: "Wiederherstellungscode",
  recoveryHint: "Falls du deinen Passkey nicht dabeihast. Jeder Code gilt einmal.",
  wrongCode: "Dieser Code ist falsch oder wurde schon benutzt.",
  tooManyCodes:
    "Zu viele falsche Codes. Versuche es später noch einmal, oder nimm einen Passkey oder Wiederherstellungscode.",
  lostAll: (server) => `Alles verloren? Die Betreiber von ${server} können es zurücksetzen.`,
  withPasskey: "Mit Passkey anmelden",
  usePasskey: "Passkey verwenden",
  noPasskey: "Es wurde kein Passkey verwendet. Versuche es noch einmal.",
  wrongPasskey: "Dieser Passkey gilt hier nicht.",
  passkeysUnsupported: "Passkeys brauchen einen Browser, der sie unterstützt, und JavaScript.",
  withProvider: (provider) => `Mit ${provider} anmelden`,
  isNew: (provider) => `${provider} hat bestätigt, wer du bist. Wähle den Namen, den andere hier sehen.`,
  linkInstead: (provider) => `Melde dich mit dem Passwort an und verknüpfe ${provider} in den Einstellungen.`,
  addressRefused: (address, problem) => `Deine Adresse ${address} kann nicht verwendet werden. ${problem}`,
  linkedToOther: (provider) => `Dieses Konto bei ${provider} ist hier schon mit einem anderen Konto verknüpft.`,
  notYours: (provider) => `Dieses Konto bei ${provider} ist nicht mit deinem Konto hier verknüpft.`,
  stopped: "Das hat nicht geklappt",
  expired: "Diese Anmeldung ist abgelaufen oder begann in einem anderen Browser. Fang noch einmal an."
}
