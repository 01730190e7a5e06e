package dev.latchkey.command.internal.build;

import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.command.internal.file.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the elements of a POM. */
public final class PomXml {

  /** The code of the parser's message, which is the same in every language. */
  private static final String TOO_DEEP = "JAXP00010006";

  private PomXml() {}

  public static Optional<String> text(Element parent, String name) {
    return children(parent, name).map(each -> each.getTextContent().strip()).findFirst();
  }

  static Stream<Element> children(Element parent, String name) {
    return all(parent.getChildNodes()).filter(each -> each.getTagName().equals(name));
  }

  /** The elements at a path such as {@code build/plugins/plugin}. */
  static Stream<Element> at(Element parent, String path) {
    String[] names = path.split("/", 2);
    return children(parent, names[0])
        .flatMap(each -> names.length == 1 ? Stream.of(each) : at(each, names[1]));
  }

  public static Stream<Element> all(NodeList nodes) {
    return IntStream.range(0, nodes.getLength())
        .mapToObj(nodes::item)
        .filter(Element.class::isInstance)
        .map(Element.class::cast);
  }

  /** Reads the text of a POM in the encoding of its byte order mark, or else its declaration. */
  public static TextFile open(Path file, String name) throws IOException {
    TextFile text = TextFile.read(file, name);
    try {
      String declared =
          XMLInputFactory.newDefaultFactory()
              .createXMLStreamReader(new StringReader(text.text()))
              .getCharacterEncodingScheme();
      return declared == null
          ? text
          : TextFile.of(file, name, FileLimit.read(file), Charset.forName(declared));
    } catch (XMLStreamException | IllegalArgumentException ex) {
      return text; // the caller finds out that it is not XML
    }
  }

  /**
   * The root element; empty if the file is missing or cannot be read.
   *
   * @throws FileLimit.Exceeded if the file is too large or too deep
   */
  static Optional<Element> read(Path file) {
    try {
      return Files.isRegularFile(file) ? read(open(file, "pom.xml")) : Optional.empty();
    } catch (IOException ex) {
      return Optional.empty();
    }
  }

  /** Maven accepts more than XML does: the entities of HTML, and bytes in another encoding. */
  public static Optional<Element> read(TextFile file) {
    String lenient =
        TextFile.withoutMark(file.text())
            .strip()
            .replaceAll("&(?!(?:amp|lt|gt|quot|apos);)(?=\\w+;)", "&amp;");
    return read(
            new InputSource(new ByteArrayInputStream(file.text().getBytes(file.charset()))), file)
        .or(() -> read(new InputSource(new StringReader(lenient)), file));
  }

  private static Optional<Element> read(InputSource source, TextFile file) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
      factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
      factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
      factory.setAttribute("jdk.xml.maxElementDepth", String.valueOf(FileLimit.MAX_LEVELS));
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler()); // the default one prints
      return Optional.of(builder.parse(source).getDocumentElement());
    } catch (IOException | SAXException | ParserConfigurationException ex) {
      if (String.valueOf(ex.getMessage()).startsWith(TOO_DEEP)) {
        throw FileLimit.tooDeep(file.path().toString());
      }
      return Optional.empty();
    }
  }
}
