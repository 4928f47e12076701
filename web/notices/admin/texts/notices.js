// Texts of the forms for notices, the privacy notice and the legal notice.
import { translated } from '../../../components/language.js';

export const texts = translated('notices', {
  title: 'Notices',
  write: 'Write a notice',
  noticeTitle: 'Title',
  text: 'Text',
  textHelp: 'Leave a blank line between paragraphs. Web and email addresses become links.',
  onHomePage: 'Show on the home page',
  email: 'Email to all clubs',
  forEveryone: 'Everyone who can see the league can read this notice. Leave out personal details.',
  forClubs: 'Only signed-in clubs and administrators can read this notice.',
  noMail: 'This server does not send email, so notices appear only on the home page.',
  notEmailedAgain: 'Your changes are not emailed.',
  post: 'Post notice',
  posted: 'The notice is on the home page.',
  emailed: 'The notice is being emailed to all clubs.',
  postedAndEmailed: 'The notice is on the home page and is being emailed to all clubs.',
  saved: 'Your changes to the notice were saved.',
  wasEmailed: 'Emailed',
  edit: 'Edit',
  editNotice: title => `Edit ${title}`,
  remove: 'Remove',
  removeNotice: title => `Remove ${title}`,
  removed: title => `“${title}” was removed.`,
  undo: 'Undo',
  restored: title => `“${title}” was restored.`,
  none: 'No notices yet',
  noneHelp: 'Tell clubs and supporters about closed pitches, meetings or deadlines.',
  legal: {
    title: 'Privacy notice and legal notice',
    theTexts: 'the texts',
    help: 'Each text is linked at the bottom of the league’s pages. Everyone can read them, even if the league is private. Leave a text empty to remove its link.',
    privacy_notice: 'Privacy notice',
    privacy_noticeHelp: 'Say which personal data the league holds, why and for how long, and whom to ask about it.',
    legal_notice: 'Legal notice',
    legal_noticeHelp: 'Say who is responsible for these pages and how to contact them.',
    save: 'Save texts',
    saved: 'The texts were saved.'
  }
});
