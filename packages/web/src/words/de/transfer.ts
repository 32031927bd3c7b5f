/** Texts about importing one's data. */
import { counted } from "../Grammar.ts"

const number = counted("de", { other: "#" })

export const transfer = {
  title: "Importieren",
  hint:
    "Wähle eine Datei aus einem Export von Rookery oder Mastodon: gefolgte, blockierte oder stummgeschaltete Personen, Listen, Lesezeichen oder „Gefällt mir“-Angaben. Auch Rookerys Dateien mit Hashtags, Notizen und Filtern gehen. Bevor sich etwas ändert, siehst du, was passieren wird.",
  choose: "Datei auswählen",
  contents: {
    follows:
      "Das ist eine Liste gefolgter Personen, mit den Einstellungen für geteilte Beiträge, Benachrichtigungen und Sprachen.",
    mutes: "Das ist eine Liste stummgeschalteter Personen.",
    followers: "Das ist eine Liste von Followern. Sie müssen dir selbst folgen, aber du kannst ihnen folgen.",
    people: "Das ist eine Liste von Personen.",
    lists: "Das sind Listen und ihre Mitglieder.",
    posts: "Das ist eine Liste von Beiträgen.",
    hashtags: "Das sind gefolgte Hashtags.",
    notes: "Das sind private Notizen zu Personen. Vorhandene Notizen bleiben erhalten.",
    filters: "Das sind Filter."
  },
  question: "Was möchtest du tun?",
  actions: {
    follow: counted("de", { one: "# Konto folgen", other: "# Konten folgen" }),
    block: counted("de", { one: "# Konto blockieren", other: "# Konten blockieren" }),
    mute: counted("de", { one: "# Konto stummschalten", other: "# Konten stummschalten" }),
    list: counted("de", { one: "# Konto in Listen aufnehmen", other: "# Konten in Listen aufnehmen" }),
    bookmark: counted("de", { other: "# Lesezeichen setzen" }),
    like: counted("de", {
      one: "# Beitrag mit „Gefällt mir“ markieren",
      other: "# Beiträge mit „Gefällt mir“ markieren"
    }),
    hashtag: counted("de", { one: "# Hashtag folgen", other: "# Hashtags folgen" }),
    note: counted("de", { one: "# Notiz hinzufügen", other: "# Notizen hinzufügen" }),
    filter: counted("de", { other: "# Filter hinzufügen" })
  },
  effects: {
    block: "Nach dem Blockieren folgt ihr einander nicht mehr.",
    like: "Wer die Beiträge geschrieben hat, wird über deine „Gefällt mir“-Angaben benachrichtigt."
  },
  lists: "Listen",
  encoding: "Kodierung (wähle eine andere, falls der Text falsch aussieht)",
  andMore: counted("de", { other: "und # weitere" }),
  elsewhere: counted("de", {
    one: "# Eintrag gehört zu einem anderen Server und wird ausgelassen.",
    other: "# Einträge gehören zu anderen Servern und werden ausgelassen."
  }),
  unread: counted("de", {
    one: "# Zeile ist nicht lesbar und wird ausgelassen:",
    other: "# Zeilen sind nicht lesbar und werden ausgelassen:"
  }),
  line: counted("de", { other: "Zeile #:" }),
  running: "Der Import läuft. Lass diese Seite geöffnet.",
  waiting: "Der Server verlangt eine Pause von bis zu fünf Minuten. Lass diese Seite geöffnet.",
  stop: "Anhalten",
  done: (done: number, total: number) => `${number(done)} von ${number(total)} importiert.`,
  missing: counted("de", {
    one: "# wurde auf diesem Server nicht gefunden.",
    other: "# wurden auf diesem Server nicht gefunden."
  }),
  refused: counted("de", { one: "# wurde nicht angenommen.", other: "# wurden nicht angenommen." }),
  unfinished: {
    limited: "Das Limit für heute ist erreicht. Mach morgen mit derselben Datei weiter.",
    stopped: "Angehalten. Wähle dieselbe Datei, um weiterzumachen.",
    failed: "Der Import wurde unterbrochen. Wähle dieselbe Datei, um weiterzumachen."
  },
  openQuote: counted("de", {
    other: "Ein Anführungszeichen in Zeile # wird nicht geschlossen. Korrigiere das und wähle die Datei noch einmal."
  }),
  otherJson: {
    posts: "Diese Datei enthält deine Beiträge. Beiträge lassen sich nicht importieren.",
    profile:
      "Diese Datei enthält dein Profil. Es lässt sich nicht importieren: Fülle es unter Einstellungen → Profil aus.",
    other:
      "Diese JSON-Datei lässt sich nicht importieren. Das geht mit „Gefällt mir“-Angaben, Lesezeichen, Filtern, gefolgten Hashtags und Notizen."
  },
  unusable: {
    encoding:
      "Diese Datei ist kein Text in der gewählten Kodierung. Wähle die Kodierung, in der sie gespeichert wurde. Speichere eine Arbeitsmappe als CSV (UTF-8), und entpacke ein ZIP-Archiv.",
    damaged:
      "Diese Datei ist als Unicode gekennzeichnet, enthält aber ungültige Zeichen. Korrigiere sie in einem Texteditor, und speichere die Datei als UTF-8.",
    notText: "Das ist keine lesbare Textdatei. Speichere sie als CSV (UTF-8).",
    tooLarge: "Diese Datei ist größer als 10 MB. Teile sie in kleinere auf.",
    json: "Diese Datei ist beschädigt: Sie ist kein vollständiges, gültiges JSON. Lade sie noch einmal herunter.",
    domains:
      "Das ist eine Liste von Domains. Dieser Server verbindet sich nicht mit anderen, also gibt es keine zu blockieren.",
    nothing: "Diese Datei enthält nichts, was sich auf diesem Server importieren lässt."
  }
}
