/** Texts about push notifications. */
export const push = {
  title: "推送通知",
  here: "在此设备上通知我",
  hint: "应用关闭时也会通知。",
  blocked: "此网站的通知已被屏蔽。请在浏览器设置中允许。",
  unsupported: "此浏览器无法接收此网站的推送通知。在 iPhone 或 iPad 上，请先将其添加到主屏幕。",
  failed: "无法开启推送通知",
  offer: {
    title: "将此应用添加到主屏幕",
    onIos: "点按浏览器的共享按钮，再选择“添加到主屏幕”。添加后还可以开启通知。",
    elsewhere: "在浏览器菜单中选择“添加到主屏幕”或“安装应用”。",
    isOn: "推送通知已开启"
  },
  from: "来自",
  senders: {
    all: "所有人",
    followed: "你关注的人",
    follower: "你的粉丝"
  },
  topics: {
    mentions: "提及和引用",
    likes: "赞",
    reposts: "转发",
    follows: "新的粉丝和关注请求",
    posts: "重要帖子和你订阅的新帖子",
    polls: "已结束的投票",
    edits: "你转发或引用的帖子被编辑",
    groups: "群组和你的举报",
    staff: "举报和注册"
  }
}
