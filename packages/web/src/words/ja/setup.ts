/** Texts about the staff, and links for new members. */
export const setup = {
  completeProfile: "名前と画像を追加",
  invite: "メンバーを招待",
  membersOnly: "このサーバーはメンバー限定です",
  administration: "管理",
  notForRole: "あなたの役割ではこのページを表示できません",
  roles: { owner: "オーナー", admin: "管理者", moderator: "モデレーター" }
}
