project:
  type: website
  resources: [netsplit]
website:
  title: Distributed systems
  navbar:
    left: [index.qmd, weeks/majorities.qmd]
format:
  html:
    include-in-header:
      text: <script src="/netsplit/embed.js"></script>
