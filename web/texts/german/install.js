export const install = {
  title: 'Zum Startbildschirm hinzufügen',
  benefit: 'Öffnen Sie die Liga mit einem Tippen, auch ohne Empfang.',
  install: 'App installieren',
  steps: 'Öffnen Sie das Menü Ihres Browsers und wählen Sie „App installieren“ oder „Zum Startbildschirm hinzufügen“.',
  iosSteps:
    'Tippen Sie in Safari auf „Teilen“ und dann auf „Zum Home-Bildschirm“. Wenn Sie ein Konto haben, melden Sie sich in der App erneut an.'
};
