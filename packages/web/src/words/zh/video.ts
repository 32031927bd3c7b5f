/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "选择图片",
  chooseMany: "选择图片",
  drop: "或拖放、粘贴到这里",
  notAPicture: (file: string) => `${file} 不是 PNG、JPEG、GIF、WebP 或 AVIF 图片。`,
  add: "添加图片、视频或音频",
  files: {
    add: "添加文件",
    remove: (name: string): string => `移除 ${name}`,
    moveEarlier: (name: string): string => `将 ${name} 前移`,
    moveLater: (name: string): string => `将 ${name} 后移`,
    tooMany: (count: number): string => `图片和文件合计最多 ${count} 个。`,
    sensitive: "将附件标记为敏感内容"
  },
  converting: "正在转换…",
  onlyOne: "视频或音频不能与其他附件一起发布。",
  kinds: {
    pictures: "图片",
    video: "视频",
    audio: "音频",
    pdf: "PDF",
    office: "办公文档",
    text: "纯文本",
    zip: "ZIP"
  },
  wrongType: (name: string, accepted: string): string => `此服务器不支持 ${name} 的格式。支持的格式：${accepted}。`
}
