/** Why the server refused something, by its error code (domain/errors/ErrorCodes.ts). */
export const refusals = {
  /** For the time in `wait`. */
  language: "en",
  wait: (when: string) => `Try again ${when}.`,
  offline: "You’re offline. Try again once you’re back online.",
  codes: {
    // Any request
    invalid: "That wasn’t accepted. Check what you entered.",
    unauthorized: "Your session has expired. Log in again.",
    forbidden: "You aren’t allowed to do that.",
    not_found: "That is no longer available. It may have been deleted.",
    conflict: "That has just been changed. Reload the page and try again.",
    too_large: "That is too large for this server.",
    rate_limited: "You’ve done that too often in a short time.",
    server_error: "Something went wrong on the server.",
    unavailable: "The server is busy or partly unavailable.",
    disk_full: "The server’s disk is full.",
    upgrading: "This will work once the server’s upgrade is complete.",

    // Forms
    blank: "A required field is empty.",
    too_long: (limit: number) => `That’s too long. Use at most ${limit} characters.`,
    duplicate: "That has already been added.",
    limit_reached: (limit: number) => `The limit of ${limit} has been reached.`,
    invalid_name: "That name isn’t available. Use letters, digits and underscores.",
    invalid_address: "That isn’t a valid address.",
    too_early: "Choose a later time.",

    // Accounts
    account_locked: "Your account is frozen or suspended. Your settings say why.",
    account_pending: "The account is still waiting for confirmation or approval.",
    network_blocked: "Your network has no access to this server.",
    role_required: "Your role doesn’t allow that.",
    second_factor_required: "Add a passkey or an authenticator app first.",
    password_required: "Choose a password first.",
    email_required: "The account needs an email address first.",
    step_expired: "That took too long. Start again.",
    last_owner: "There must be an owner. Appoint another one first.",
    sign_up_closed: "Sign-up is closed, also for invitations.",
    invitation_invalid: "This invitation is no longer valid.",
    appeal_closed: "This has already been appealed, or has ended.",
    too_many_reports: (limit: number) => `You already have ${limit} open reports.`,

    // Follows and lists
    cannot_follow: "You can’t follow this account.",
    follow_required: "Follow this person first.",
    too_many_follows: "You can’t follow any more. Unfollow something first.",
    too_many_lists: (limit: number) => `You can have ${limit} lists. Delete one first.`,
    list_full: "The list is full. Remove someone first.",

    // Posts
    too_many_pins: (limit: number) => `You can pin ${limit} posts. Unpin one first.`,
    too_many_edits: (limit: number) => `A post can be edited ${limit} times at most.`,
    too_many_reactions: (limit: number) => `There can be ${limit} different reactions. Choose one of those.`,
    too_many_mentions: (limit: number) => `You can mention ${limit} people at most.`,
    unclear_audience: "It’s unclear who this is for. Put the @name first, without formatting, or leave out the @.",
    private_post: "This post isn’t public, so it can’t be shown there.",
    no_comments: "This post takes no comments.",
    cannot_narrow: "This post’s audience can’t be changed.",
    cannot_widen: "A post can’t get a wider audience.",
    cannot_quote: "The author doesn’t allow you to quote this post.",
    safety_mode: "For now, only people the author follows can reply or quote.",
    mention_required: "A direct post must mention the author whom it quotes.",
    being_published: "This post is being published right now. Try again in a moment.",
    attachment_gone: "An attachment has expired. Add it again.",
    unusable_file: "The file is damaged, too large, or in a format that isn’t accepted.",
    over_quota: "You have used up your storage. Delete posts with large attachments to make room.",
    already_voted: "You have already voted in this poll.",
    poll_ended: "This poll has ended.",
    own_poll: "You can’t vote in your own poll.",
    unknown_choice: "That choice isn’t available. Reload the page.",
    poll_options: "A poll needs at least two options, all different.",

    // Groups
    group_banned: "You are banned from this group.",
    group_removed: "You were removed from this group after this link was made. Ask a moderator for an invitation.",
    group_blocked: "A block stands between you and the author or the group of this post.",
    group_closed: "This group is suspended or was deleted.",
    members_only: "Only members of this group can do that.",
    invitation_required: "You need an invitation to join.",
    cannot_invite: "This account can’t be invited.",
    person_banned: "This person is banned from the group.",
    cannot_appoint: "Only active members can get a role.",
    other_group: "This post can’t go to the group that it names. Write a new post there.",
    public_group: "Everybody can read this group, so its posts must be public or unlisted.",
    too_many_groups: (limit: number) => `You own ${limit} groups already.`,
    username_reserved: "This name is reserved.",
    username_taken: "This username is already taken.",
    group_too_large: (limit: number) => `Only groups with up to ${limit} members can have important posts.`,
    too_many_important: (limit: number) => `A group can mark ${limit} posts as important in 24 hours.`,
    too_many_group_pins: (limit: number) => `A group can pin ${limit} posts, including important ones. Unpin one first.`
  }
}
