// Opens the page that replaced this one, at the same section.
location.replace(document.querySelector('link[rel=canonical]').href + location.hash);
