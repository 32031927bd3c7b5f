/** Texts about setting up a server, and a new member's first steps. */
export const setup = {
  firstSteps: {
    title: "Welcome",
    later: "Add your name and a picture",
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
    aloneHint: "Invite your friends, and write the first post.",
    invite: "Invite people"
  },
  membersOnly: "This server is for members only",
  administration: "Administration",
  notForRole: "Your role does not allow this page",
  roles: { owner: "Owner", admin: "Admin", moderator: "Moderator" }
}
