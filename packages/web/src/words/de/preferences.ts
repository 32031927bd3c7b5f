/** Texts of the settings. */
export const preferences = {
  profile: {
    title: "Profil",
    hint: "Name, Bilder, was du über dich sagst",
    name: "Name",
    note: "Über dich",
    picture: "Bild",
    header: "Großes Bild oben",
    choosePicture: "Bild auswählen",
    cropArea: "Bildausschnitt",
    cropHint: "Zieh das Bild oder verschiebe es mit den Pfeiltasten.",
    zoom: "Zoom",
    removePicture: "Bild entfernen",
    fields: "Mehr über dich",
    fieldsHint: "Zum Beispiel deine Website oder wie man dich ansprechen soll.",
    websites: "Websites, für die du schreibst",
    websitesHint:
      "Eine pro Zeile. Nennt dich dort eine Seite im Tag fediverse:creator, verweist ihre Vorschau auf dein Profil.",
    fieldName: "Bezeichnung",
    fieldValue: "Inhalt",
    tags: "Hashtags im Profil",
    tagsHint: "Sie erscheinen in deinem Profil, mit deinen Beiträgen dazu.",
    addTag: "Hashtag hinzufügen",
    add: "Hinzufügen",
    removeTag: (name: string) => `#${name} entfernen`,
    see: "Mein Profil ansehen"
  },
  privacy: {
    title: "Privatsphäre",
    hint: "Wer dich findet und wer deine Beiträge liest",
    found: "Dein Konto",
    locked: "Follower bestätigen",
    lockedHint: "Wer dir folgen will, fragt zuerst. Beiträge für Follower lesen nur deine Follower.",
    discoverable: "Mich anderen vorschlagen",
    discoverableHint:
      "Du erscheinst in Vorschlägen zum Folgen, und deine Beiträge in Trends und in „Für dich“ von Personen, die dir nicht folgen.",
    indexable: "Meine Beiträge in der Suche zeigen",
    indexableHint: "Alle auf diesem Server können deine öffentlichen Beiträge durchsuchen.",
    hideFollows: "Verbergen, wem ich folge",
    hideFollowsHint: "Andere sehen weder deine Follower noch, wem du folgst.",
    presence: "Zeigen, wann ich online bin",
    presenceHint: "Deine Follower sehen das in Apps, die es unterstützen.",
    posting: "Neue Beiträge",
    visibility: "Wer sieht sie, wenn du nichts anderes auswählst?",
    sensitive: "Meine Bilder verdecken",
    sensitiveHint: "Man sieht sie erst nach einem Tippen."
  },
  notifications: {
    title: "Mitteilungen",
    hint: "Personen, die du vielleicht nicht kennst, können warten, bis du sie annimmst, oder ignoriert werden.",
    short: "Wer dich erreichen darf",
    from: {
      forNotFollowing: "Personen, denen du nicht folgst",
      forNotFollowers: "Personen, die dir nicht folgen",
      forNewAccounts: "Konten, die jünger als ein Monat sind",
      forPrivateMentions: "Nachrichten, um die du nicht gebeten hast"
    },
    actions: { accept: "Anzeigen", filter: "Warten lassen", drop: "Ignorieren" }
  },
  appearance: {
    title: "Darstellung",
    hint: "Design, Sprache, Größe",
    theme: "Design",
    themes: { system: "Wie das System", light: "Hell", dark: "Dunkel" },
    size: "Textgröße",
    sizes: { small: "Klein", normal: "Normal", large: "Groß", larger: "Sehr groß" },
    language: "Sprache",
    motion: "Weniger Bewegung",
    motionHint: "Bewegte Bilder stehen still, bis du sie öffnest."
  },
  mutes: {
    title: "Stummgeschaltet",
    hint: "Du siehst ihre Beiträge nicht",
    empty: "Du hast niemanden stummgeschaltet",
    emptyHint: "Stummschalten kannst du im Menü eines Profils. Die Person erfährt nichts davon."
  },
  blocks: {
    title: "Blockiert",
    hint: "Ihr seht einander nicht",
    empty: "Du hast niemanden blockiert",
    emptyHint: "Blockieren kannst du im Menü eines Profils."
  },
  filters: {
    title: "Filter",
    hint: "Wörter, die du nicht sehen willst",
    empty: "Du hast noch keine Filter",
    emptyHint: "Ein Filter verbirgt Beiträge mit Wörtern, die du auswählst.",
    create: "Neuer Filter",
    edit: "Filter bearbeiten",
    remove: "Filter löschen",
    words: "Wörter oder Wortgruppen",
    wordsHint: "Eins pro Zeile.",
    wholeWords: "Nur ganze Wörter",
    name: "Name",
    nameHint: "Er steht anstelle eines verborgenen Beitrags. Ohne Namen stehen dort die Wörter.",
    where: "Wo?",
    contexts: {
      home: "Startseite und Listen",
      notifications: "Mitteilungen",
      public: "Entdecken und Hashtags",
      thread: "Unterhaltungen",
      account: "Profile"
    },
    action: "Was passiert mit den Beiträgen?",
    actions: {
      warn: "Sie sind verdeckt und öffnen sich beim Tippen",
      hide: "Sie sind weg",
      blur: "Nur ihre Bilder sind verdeckt"
    },
    until: "Für wie lange?",
    durations: { 0: "Bis ich ihn lösche", 3600: "1 Stunde", 86400: "1 Tag", 604800: "1 Woche", 2592000: "30 Tage" },
    expired: "Beendet",
    ends: (when: string) => `Endet am ${when}`
  },
  account: {
    title: "Konto",
    hint: "Passwort, Anmeldungen, deine Daten",
    passwords: {
      title: "Passwort",
      mailTo: (email: string) => `Wenn du es vergisst, können wir einen Link an ${email} schicken.`,
      noMail: "Bewahr es sicher auf. Dieser Server kann dir kein neues per E-Mail schicken.",
      current: "Dein Passwort",
      next: "Neues Passwort",
      nextHint: "Mindestens 8 Zeichen. Ein paar zufällige Wörter sind leicht zu merken und schwer zu erraten.",
      change: "Passwort ändern",
      changed: "Dein Passwort ist geändert. Andere Apps und Browser sind abgemeldet.",
      wrong: "Das ist nicht dein Passwort.",
      short: "Das ist zu kurz. Es braucht mindestens 8 Zeichen.",
      long: "Das ist zu lang. Höchstens 128 Zeichen sind möglich.",
      easy: "Das ist leicht zu erraten. Nimm ein anderes."
    },
    logins: {
      title: "Wo du angemeldet bist",
      thisOne: "Dieser Browser",
      since: (when: string) => `Angemeldet: ${when}`,
      lastUsed: (day: string) => `Zuletzt benutzt: ${day}`,
      showAll: (count: number) => `Alle ${count} anzeigen`,
      end: "Abmelden",
      endAll: "Überall sonst abmelden"
    },
    archive: {
      title: "Deine Daten",
      hint: "Eine Datei mit deinem Profil, deinen Beiträgen, Bildern und Listen. Nur du kannst sie herunterladen.",
      download: "Herunterladen"
    },
    removal: {
      title: "Konto löschen",
      open: "Konto löschen",
      meaning:
        "Dein Profil verschwindet sofort. Deine Beiträge, Bilder und Nachrichten, wem du folgst und was dir gefällt, werden innerhalb von Minuten für immer gelöscht. Wurde etwas gemeldet, behält die Moderation davon eine Zeit lang eine Kopie. Lade vorher deine Daten herunter, wenn du sie behalten willst.",
      name: (name: string) => `Danach kann niemand mehr den Namen ${name} bekommen, auch du nicht.`,
      confirm: "Für immer löschen",
      cancel: "Konto behalten",
      done: "Dein Konto ist gelöscht"
    }
  }
}
