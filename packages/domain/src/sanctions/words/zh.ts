/** The Chinese texts about sanctions that both the server and the web app show. */
export const texts = {
  kinds: {
    none: { title: "警告", effect: "账号可以照常使用。" },
    sensitive: { title: "媒体被标记为敏感内容", effect: "该账号的图片和视频会隐藏在警告之后。" },
    silence: {
      title: "账号受限",
      effect: "只有关注者能在时间线、对话和搜索中看到该账号的帖子。新的关注需要对方批准。"
    },
    disable: { title: "账号被冻结", effect: "账号无法使用，个人资料和帖子仍然可见。" },
    suspend: { title: "账号被封禁", effect: "账号无法使用，个人资料和帖子已隐藏。" }
  },
  appeals: { pending: "申诉正在等待处理", approved: "申诉已通过", rejected: "申诉已被驳回" },
  title: "账号状态",
  none: "没有警告或处罚",
  until: (time: string) => `至 ${time}`,
  forGood: "无期限",
  ended: "已结束",
  lifted: "已解除",
  rules: "相关规则：",
  appealLabel: "为什么应当解除？你只能申诉一次。",
  appeal: "提交申诉"
}
