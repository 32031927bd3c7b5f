/** Texts of a new member's first steps. */
export const firstSteps = {
  title: "Willkommen",
  skip: "Überspringen",
  step: (number: number, count: number) => `Schritt ${number} von ${count}`,
  next: "Weiter",
  done: "Fertig",
  name: "Wie möchtest du genannt werden?",
  nameHint: (username: string) =>
    `Dein Name steht neben deinem Benutzernamen ${username}. Du kannst ihn in den Einstellungen ändern.`,
  picture: "Füge ein Bild hinzu",
  pictureHint: "So erkennen dich andere leichter. Es muss kein Foto von dir sein.",
  people: "Folge ein paar Leuten",
  peopleHint: "Ihre Beiträge erscheinen in deiner Timeline.",
  alone: "Noch ist sonst niemand hier",
  aloneHint: "Lade deine Freunde ein, und schreib den ersten Beitrag."
}
