#!/bin/sh
# Starts the chromium on the PATH without the pages that it loads in advance. Otherwise, each new window renders the
# address bar's popups and starts a spare process, which no test uses.
unused=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,PreloadTopChromeWebUI,SpareRendererForSitePerProcess

# Chromium reads only the last --disable-features, so a further one would discard Playwright's list.
for argument; do
  shift
  case $argument in --disable-features=*) argument=$argument,$unused ;; esac
  set -- "$@" "$argument"
done
exec chromium "$@"
