/** Texts of a new member's first steps. */
export const firstSteps = {
  title: "Welcome",
  skip: "Skip",
  step: (number: number, count: number) => `Step ${number} of ${count}`,
  next: "Next",
  done: "Done",
  name: "What should people call you?",
  nameHint: (username: string) =>
    `Your name appears beside your username ${username}. You can change it in the settings.`,
  picture: "Add a picture",
  pictureHint: "It helps people to recognise you. Any picture will do.",
  people: "Follow a few people",
  peopleHint: "Their posts appear in your timeline.",
  alone: "Nobody else is here yet",
  aloneHint: "Invite your friends, and write the first post."
}
